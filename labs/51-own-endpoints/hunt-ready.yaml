# Does traffic go only to pods that are ready, and are not being deleted?
extends: hunt-readiness.yaml
variations:
  - text: {en: 'conditions', zh: '状况'}
    cases:
      - text: {en: 'The selected pod e (10.244.9.6) has no conditions yet', zh: '选中的 Pod e（10.244.9.6）还没有任何状况'}
        start: 'pod("e"; front; "10.244.9.6"; null)'
      - text: {en: 'The selected pod e (10.244.9.6) has the condition Ready with the status Unknown', zh: '选中的 Pod e（10.244.9.6）的 Ready 状况为 Unknown'}
        start: 'pod("e"; front; "10.244.9.6"; conditions("Unknown"))'
      - text: {en: 'The selected pod e (10.244.9.6) has only the condition PodScheduled', zh: '选中的 Pod e（10.244.9.6）只有 PodScheduled 这一个状况'}
        start: 'pod("e"; front; "10.244.9.6"; [{type: "PodScheduled", status: "True"}])'
      - text: {en: 'The selected pod e (10.244.9.6) is ready, and has another condition that is False', zh: '选中的 Pod e（10.244.9.6）已就绪，但另有一个状况为 False'}
        start: 'pod("e"; front; "10.244.9.6"; [{type: "DisruptionTarget", status: "False"}] + conditions("True"))'
  # hunt-rest.yaml lacks these, because an expired watch would hide a slice that comes and goes from any controller.
  - text: {en: changes to the slice, zh: 对 slice 的修改}
    cases:
      - interventions:
          - name: delete-slice
            text: {en: 'Somebody deletes the slice of web', zh: '有人删除了 web 的 slice'}
            writes: '{delete: slices_of(web)[]}'
      - interventions:
          - name: empty-slice
            text: {en: 'Somebody empties the slice of web', zh: '有人清空了 web 的 slice'}
            writes: 'slices_of(web)[] | select(.endpoints) | {update: (.endpoints = [])}'
combinations: 10
orders: 200
