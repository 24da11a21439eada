# sh files.sh: writes the chart, the base and the overlay of this lab. It replaces your changes to them.
mkdir -p shop/templates base staging

cat > shop/Chart.yaml <<'EOF'
apiVersion: v2
name: shop
version: 0.1.0
EOF

cat > shop/values.yaml <<'EOF'
replicas: 1
greeting: Hello
tag: 1.0.0
EOF

cat > shop/templates/deployment.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels:
      app: {{ .Release.Name }}
  template:
    metadata:
      labels:
        app: {{ .Release.Name }}
    spec:
      containers:
      - name: shop
        image: hashicorp/http-echo:{{ .Values.tag }}
        args:
        - {{ printf "-text=%s" .Values.greeting | quote }}
EOF

cat > shop/templates/service.yaml <<'EOF'
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
spec:
  selector:
    app: {{ .Release.Name }}
  ports:
  - port: 80
    targetPort: 5678
EOF

cat > sale.yaml <<'EOF'
greeting: Sale
tag: sale
EOF

cat > base/deployment.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 1
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: web
        image: nginx:1.28
        envFrom:
        - configMapRef:
            name: settings
EOF

cat > base/kustomization.yaml <<'EOF'
resources:
- deployment.yaml
configMapGenerator:
- name: settings
  literals:
  - THEME=blue
EOF

cat > staging/kustomization.yaml <<'EOF'
resources:
- ../base
namePrefix: staging-
labels:
- pairs:
    environment: staging
  includeSelectors: true
patches:
- path: memory.yaml
EOF

cat > staging/memory.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  template:
    spec:
      containers:
      - name: web
        resources:
          limits:
            memory: 64Mi
EOF
