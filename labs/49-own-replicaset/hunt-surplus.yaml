# What the hunts for too many pods share.
extends: hunt-base.yaml
definitions: |
  # A controller that adopts the pod other may have one too many for a moment.
  def created: active | map(select(is_other | not)) | length;
  def is_surplus: created > ([web.spec.replicas, (.previous | created)] | max)
    and (has_used("scale-down") | not);
interventions:
  - {name: label, text: {en: Somebody adds a label to web, zh: 有人给 web 加了一个标签}, writes: 'web | change({metadata: {labels: {color: "blue"}}})'}
