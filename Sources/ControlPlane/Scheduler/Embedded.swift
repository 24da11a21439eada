// Written by `make generate` from the files in Embedded/. Edit those, not this file.
// swift-format-ignore-file

enum Embedded {
    static let `configurationSchema`: String = ###"""
KubeSchedulerConfiguration
 kind - string
 apiVersion - string
 parallelism - int32
 leaderElection - LeaderElection
 clientConnection - ClientConnection
 enableProfiling - bool
 enableContentionProfiling - bool
 percentageOfNodesToScore - int32
 podInitialBackoffSeconds - int64
 podMaxBackoffSeconds - int64
 profiles - []KubeSchedulerProfile
 extenders - []raw
 delayCacheUntilActive - bool
LeaderElection
 leaderElect - bool
 leaseDuration - string
 renewDeadline - string
 retryPeriod - string
 resourceLock - string
 resourceName - string omit
 resourceNamespace - string omit
ClientConnection
 kubeconfig - string omit
 acceptContentTypes - string
 contentType - string
 qps - double
 burst - int32
KubeSchedulerProfile
 schedulerName - string
 percentageOfNodesToScore - int32
 plugins - {}PluginSet
 pluginConfig - []PluginConfig
PluginSet
 enabled - []Plugin
 disabled - []Plugin
Plugin
 name - string
 weight - int32
PluginConfig
 name - string
 args - raw

"""###
}
