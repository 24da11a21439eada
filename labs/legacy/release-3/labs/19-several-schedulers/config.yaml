apiVersion: v1
kind: ConfigMap
metadata:
  name: packer
data:
  config.yaml: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    leaderElection:
      leaderElect: true
    profiles:
    - schedulerName: packer
      plugins:
        multiPoint:
          disabled:
          - name: PodTopologySpread
        score:
          enabled:
          - name: NodeResourcesFit
            weight: 10
      pluginConfig:
      - name: NodeResourcesFit
        args:
          scoringStrategy:
            type: MostAllocated
