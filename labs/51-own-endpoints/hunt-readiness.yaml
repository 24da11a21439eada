# What the hunts with pods that are not ready share.
extends: hunt-base.yaml
variations:
  - text: {en: 'readiness', zh: '就绪状态'}
    cases:
      - text: {en: 'The selected pod b (10.244.9.2) has the condition Ready False, although ContainersReady is True', zh: '选中的 Pod b（10.244.9.2）的 Ready 状况为 False，尽管 ContainersReady 为 True'}
        start: 'pod("b"; front; "10.244.9.2"; conditions("False"))'
        interventions:
          - name: swap
            text: {en: 'The pod b becomes ready, and the pod a fails its probe', zh: 'Pod b 就绪了，而 Pod a 的探针失败了'}
            writes: '(named("b") | set_ready("True")), (named("a") | set_ready("False"))'
      - interventions:
          - name: unready
            text: {en: 'The pod a fails its probe', zh: 'Pod a 的探针失败了'}
            writes: 'named("a") | set_ready("False")'
          - name: ready
            text: {en: 'The pod a is ready again', zh: 'Pod a 再次就绪'}
            writes: 'named("a") | set_ready("True")'
      - interventions:
          - name: terminate
            text: {en: 'Somebody deletes the pod a, which stays Terminating and Ready', zh: '有人删除了 Pod a，它停留在 Terminating 状态，且仍然就绪'}
            writes: 'named("a") | change({metadata: {finalizers: ["example.com/slow"]}}), {delete: .}'
