import Session
import TestSupport
import Testing

@Suite("StateCondition", .contained)
struct StateConditionTests {
    @Test(
        "a parsed condition is printed as it was written",
        arguments: [
            "pod/downward is Running", "pod/x in kube-system is gone", "configmap/shop is there",
            "configmap/shop has {.data.price} = 12", "user/bob in team may only get,list pods",
            "group/ops may only get pods,services; create secrets in shop; list nodes in *",
            "pod/api can reach deployment/db in shop, 203.0.113.9 on 80, 53/UDP",
            "new pod, new pod with a=b,c=d in shop, foreign copy of pod/api cannot reach pod/db on 80",
            "new pod in new namespace with team=a can reach new pod in new namespace on 443",
            "`kubectl exec downward -- cat /etc/downward/labels` shows foo=\"bar\"",
        ])
    func reads(_ text: String) {
        #expect(StateCondition(parsing: text)?.description == text)
    }

    @Test(
        "invalid conditions are refused",
        arguments: [
            "", "pod", "pod/", "/x is Running", "pod/x", "pod/x is", "pod/x in y", "`ls`",
            "user/bob may only get pods; list", "pod/a can reach pod/b",
            "pod/a can reach service/b on 80", "pod/a can reach pod/b on 70000",
            "pod/a can reach pod/b on 80/ICMP", "new pod with a can reach pod/b on 80",
        ])
    func refuses(_ text: String) {
        #expect(StateCondition(parsing: text) == nil)
    }

    @Test("valid durations are parsed, and invalid ones are refused")
    func durations() {
        #expect(parseDuration("1h30m") == .seconds(5400))
        #expect(parseDuration("500ms") == .milliseconds(500))
        for bad in ["", "5", "s", "-1s", "99999999999999999999s", "1x"] {
            #expect(parseDuration(bad) == nil, "\(bad)")
        }
    }
}
