import Diagnosis
import Phrases
package import Simulation

/// The steady requests that `traffic` sends to one Service.
package struct Flow {
    /// The state of the requests at one instant.
    package struct Reading {
        /// Whether any request in the last second was answered, and whether any failed.
        let isAnswered: Bool
        let isFailing: Bool
        /// How many have failed since the start.
        let failed: Int

        package init(isAnswered: Bool, isFailing: Bool, failed: Int) {
            self.isAnswered = isAnswered
            self.isFailing = isFailing
            self.failed = failed
        }

        var label: Phrase {
            state == .plain
                ? Phrase("\(failed) failed earlier", "此前 \(failed) 个失败")
                : Phrase("traffic: \(failed) failed", "流量：\(failed) 个失败")
        }
        var state: Shape.State { isFailing ? .bad : failed > 0 ? .plain : .good }
    }

    let service: History.Subject
    /// Returns the state at an instant, or the present state for nil.
    let reading: (SimulatedInstant?) -> Reading

    package init(to service: History.Subject, reading: @escaping (SimulatedInstant?) -> Reading) {
        self.service = service
        self.reading = reading
    }
}

extension [Flow] {
    /// Returns the traffic to `service`, or nil if there is none. A film frame shows the second that follows its step.
    func reading(of service: Item, in census: Census) -> Flow.Reading? {
        first { $0.service == service.subject }?.reading(census.instant?.advanced(by: .seconds(1)))
    }
}
