import Foundation

/// The folder `testdata`, which all subfolders of this target share.
let testData = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "testdata")
