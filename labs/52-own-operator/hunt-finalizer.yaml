# Does each record in the ConfigMap dns come and go with its Website?
extends: hunt-base.yaml
definitions: |
  def records: [dns.data][0] // {};
  def is_held_by_other: any(.metadata.finalizers[]?; . == "example.com/backup");
interventions:
  - {name: delete, text: {en: Somebody deletes the Website blog, zh: 有人删除了 Website blog}, writes: '{delete: blog}'}
rules:
  - text: {en: Never a record without its Website, zh: 从不会有记录失去它的 Website}
    facts:
      names: (records | keys) - [.websites[].metadata.name, "mail", "wiki"] | join(", ")
    holds: $names == ""
    finding: {en: 'the Website {names} is gone, and dns still has its record', zh: 'Website {names} 已不存在，而 dns 里仍有它的记录'}
  - text: {en: The records and finalizers of others stay, zh: 别人的记录和终结器保持不变}
    facts:
      lost: >-
        def others: [(records | keys[] | select(IN("mail", "wiki")) | "dns.data.\(.)"), (blog | select(is_held_by_other) | "example.com/backup")];
        (.previous | others) - others | join(", ")
    holds: $lost == ""
    finding: {en: '{lost} is gone', zh: '{lost} 不见了'}
  - text: {en: Exactly the Websites that are not being deleted have records in the end, zh: 最终恰好是没有被删除的 Website 拥有记录}
    when: in the end
    facts:
      found: records | del(.mail, .wiki) | to_entries | sort_by(.key) | from_entries | tojson
      wanted: '[live | {key: .metadata.name, value: .spec.host}] | from_entries | tojson'
    holds: $found == $wanted
    finding: {en: 'dns has the records {found} of Websites, and should have {wanted}', zh: 'dns 中 Website 的记录是 {found}，应当是 {wanted}'}
  - text: {en: The operator lets a deleted Website go in the end, zh: 最终 operator 会放行被删除的 Website}
    when: in the end
    facts:
      finalizers: '[.websites[].metadata | select(.deletionTimestamp) | .finalizers[]] - ["example.com/backup"] | join(", ")'
    holds: $finalizers == ""
    finding: {en: 'blog still has the finalizer {finalizers}', zh: 'blog 仍带有终结器 {finalizers}'}
  - text: {en: No writes at rest, zh: 静止时不写入}
    quietAfter: 'live | change({metadata: {annotations: {note: "hello"}}})'
variations:
  - text: {en: 'records', zh: '记录'}
    cases:
      - text: {en: 'The ConfigMap dns has no data yet', zh: 'ConfigMap dns 还没有 data'}
        start: 'dns | change({data: null})'
      - interventions:
          - name: record
            text: {en: 'Somebody adds the record wiki to dns', zh: '有人在 dns 里加了记录 wiki'}
            writes: 'dns | change({data: {wiki: "wiki.example.com"}})'
      - interventions:
          - name: host
            text: {en: 'Somebody changes the host of the Website blog', zh: '有人修改了 Website blog 的 host'}
            writes: 'blog | change({spec: {host: "news.example.com"}})'
      - interventions:
          - name: erase
            text: {en: 'Somebody removes the record blog from dns', zh: '有人从 dns 里删掉了记录 blog'}
            writes: 'dns | select(.data.blog) | change({data: {blog: null}})'
  - text: {en: 'finalizers', zh: '终结器'}
    cases:
      - text: {en: 'blog also has the finalizer example.com/backup', zh: 'blog 还带有终结器 example.com/backup'}
        start: 'blog | change({metadata: {finalizers: ["example.com/backup"]}})'
      - interventions:
          - name: backup
            text: {en: Somebody gives blog the finalizer example.com/backup, zh: 有人给 blog 加上了终结器 example.com/backup}
            writes: 'blog | select(.metadata.deletionTimestamp == null) | {update: (.metadata.finalizers += ["example.com/backup"])}'
crashes: 1
refusals: 1
lostAnswers: 1
lostRequests: 1
expiredWatches: 1
combinations: 8
orders: 900
