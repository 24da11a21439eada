import API
import Encoding
import Labs
import Foundation
import SavedWork
import Tutor
import UserFiles

/// What each learner has done in each step of a lab, and what has gone wrong there.
///
/// The steps come from each learner's `progress.json`. Errors and wrong answers are kept in
/// `stumbles/NAME.json`.
struct StepGrid {
    private struct Stumble: Codable, Equatable {
        let lab: LabKey
        let step: Int
        let kind: String
        let text: String

        /// The text for grouping mistakes. It masks an error's generated names, numbers and addresses.
        var gist: String {
            guard kind == Tutor.Stumble.Kind.error.rawValue else { return text }
            return text.split(separator: " ").map { $0.contains(where: \.isNumber) ? "…" : $0 }
                .joined(separator: " ")
        }
    }

    /// What a cell shows.
    private enum Standing: String { case done, shown, open, ahead }

    private let folder: PrivateFolder
    /// The progress files that have been read so far, by the learner's name.
    private var books: [String: ProgressBook] = [:]
    private var stumbles: [String: [Stumble]] = [:]

    /// The maximum number of distinct mistakes to keep for one learner in one step.
    private static let mostInStep = 10
    /// The maximum number of mistake groups to list for one lab.
    private static let mostGroups = 50

    init(classFolder: String) { folder = PrivateFolder(classFolder) }

    /// Discards the learner's cached progress, so that the file is read again.
    mutating func forgetProgress(of learner: String) { books[learner] = nil }

    /// Records a `stumble` message from `PageFeed`.
    mutating func note(stumble message: Value, of learner: String) {
        guard let lab = LabKey(message["lab"]), let step = message["step"].int else { return }
        let new = Stumble(
            lab: lab, step: step, kind: message.text("kind"), text: message.text("value"))
        let all = stumbles(of: learner)
        let gist = new.gist
        let here = all.filter { $0.lab == lab && $0.step == step }
        guard here.count < Self.mostInStep, !here.contains(where: { $0.gist == gist }) else {
            return
        }
        stumbles[learner] = all + [new]
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        try? folder.folder("stumbles").write(
            Array(encoder.encode(all + [new])), to: learner + ".json")
    }

    /// Returns `{lab, steps, rows: [{name, cells: [{standing, stumbles}]}], groups: [{step, kind, text, learners}]}`.
    /// The groups with the most learners come first.
    mutating func value(of lab: LabMenu.Entry, seats: [SeatRecord]) -> Value {
        var groups: [(first: Stumble, learners: [String])] = []
        var places: [String: Int] = [:]
        let rows = seats.filter { $0.owner != .removed }.map { seat -> Value in
            let marks = book(of: seat.name).labs[lab.name] ?? [:]
            let own = stumbles(of: seat.name).filter { $0.lab == lab.key }
            for stumble in own {
                let place = places["\(stumble.step) \(stumble.gist)", default: groups.count]
                places["\(stumble.step) \(stumble.gist)"] = place
                if place == groups.count { groups.append((stumble, [])) }
                groups[place].learners.append(seat.name)
            }
            let cells = lab.steps.enumerated().map { index, step -> Value in
                let isOpen = seat.place?.lab == lab.key && seat.place?.step == index
                let standing: Standing =
                    marks[step.name].map { $0 == .done ? .done : .shown }
                    ?? (isOpen ? .open : .ahead)
                return [
                    "standing": .string(standing.rawValue),
                    "stumbles": Value(count: own.count { $0.step == index }),
                ]
            }
            return ["name": .string(seat.name), "cells": .array(cells)]
        }
        let commonest = groups.sorted {
            ($1.learners.count, $0.first.step) < ($0.learners.count, $1.first.step)
        }.prefix(Self.mostGroups)
        return [
            "lab": lab.key.value, "rows": .array(rows),
            "steps": Value(texts: lab.steps.map { $0.title.isEmpty ? $0.name : $0.title }),
            "questions": Value(texts: lab.questions.map(\.text)),
            "groups": .array(
                commonest.map {
                    [
                        "step": Value(count: $0.first.step), "kind": .string($0.first.kind),
                        "text": .string($0.first.text),
                        "learners": Value(texts: $0.learners),
                    ]
                }),
        ]
    }

    private mutating func book(of learner: String) -> ProgressBook {
        if let known = books[learner] { return known }
        let book = ProgressStore.book(in: folder.folder("learners").folder(learner))
        books[learner] = book
        return book
    }

    private mutating func stumbles(of learner: String) -> [Stumble] {
        if let known = stumbles[learner] { return known }
        let bytes = try? folder.folder("stumbles").read(learner + ".json")
        let all = bytes.flatMap { try? JSONDecoder().decode([Stumble].self, from: Data($0)) } ?? []
        stumbles[learner] = all
        return all
    }
}
