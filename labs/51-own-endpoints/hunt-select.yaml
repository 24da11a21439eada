# Does the slice list the pods that the Service selects, and no others?
extends: hunt-base.yaml
variations:
  - text: {en: 'labels', zh: '标签'}
    cases:
      - text: {en: 'The ready pod b (10.244.9.2) has both labels, too', zh: '就绪的 Pod b（10.244.9.2）也带有这两个标签'}
        start: 'pod("b"; front; "10.244.9.2")'
        interventions:
          - name: unlabel
            text: {en: 'Somebody removes the label tier from the pod b', zh: '有人去掉了 Pod b 的标签 tier'}
            writes: 'named("b") | change({metadata: {labels: {tier: null}}})'
      - text: {en: 'The ready pod b (10.244.9.2) has both labels, and a third one', zh: '就绪的 Pod b（10.244.9.2）带有这两个标签，还有第三个'}
        start: 'pod("b"; front + {color: "blue"}; "10.244.9.2")'
      - text: {en: 'The ready pod b (10.244.9.2) has only app=web', zh: '就绪的 Pod b（10.244.9.2）只带有 app=web'}
        start: 'pod("b"; {app: "web"}; "10.244.9.2")'
        interventions:
          - name: label
            text: {en: 'Somebody gives the pod b the label tier=front', zh: '有人给 Pod b 打上了标签 tier=front'}
            writes: 'named("b") | change({metadata: {labels: front}})'
      - text: {en: 'The ready pod b (10.244.9.2) has only tier=front', zh: '就绪的 Pod b（10.244.9.2）只带有 tier=front'}
        start: 'pod("b"; {tier: "front"}; "10.244.9.2")'
      - text: {en: 'The ready pod b (10.244.9.2) has app=web,tier=back', zh: '就绪的 Pod b（10.244.9.2）带有 app=web,tier=back'}
        start: 'pod("b"; {app: "web", tier: "back"}; "10.244.9.2")'
      - text: {en: 'The ready pod b (10.244.9.2) has app=website,tier=front', zh: '就绪的 Pod b（10.244.9.2）带有 app=website,tier=front'}
        start: 'pod("b"; {app: "website", tier: "front"}; "10.244.9.2")'
      - text: {en: 'The ready pod b (10.244.9.2) has app=front,tier=web', zh: '就绪的 Pod b（10.244.9.2）带有 app=front,tier=web'}
        start: 'pod("b"; {app: "front", tier: "web"}; "10.244.9.2")'
      - text: {en: 'The ready pod b (10.244.9.2) has no labels', zh: '就绪的 Pod b（10.244.9.2）没有标签'}
        start: 'pod("b"; null; "10.244.9.2")'
  - text: {en: 'selectors', zh: '选择器'}
    cases:
      - interventions:
          - name: narrow
            text: {en: 'Somebody adds color=blue to the selector of web', zh: '有人在 web 的选择器里加上了 color=blue'}
            writes: 'web | change({spec: {selector: {color: "blue"}}})'
      - text: {en: 'Instead, web selects only tier=front', zh: '但 web 只选择 tier=front'}
        start: 'web | change({spec: {selector: {app: null}}})'
combinations: 15
orders: 150
