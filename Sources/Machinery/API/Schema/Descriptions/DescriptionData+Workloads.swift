extension DescriptionData {
    static let apps = """
        Deployment Keeps identical pods running and replaces them when their template changes.
        DeploymentSpec The desired number of pods, their template and the update strategy.
         replicas How many pods there should be, 1 by default.
         selector Selects its pods. It must match the template's labels and cannot be changed.
         template The template for the pods. Changing it starts a rollout.
         strategy How old pods are replaced by new ones.
         paused If true, changes to the template do not start a rollout.
         progressDeadlineSeconds Seconds without progress until a rollout fails, 600 by default.
         revisionHistoryLimit How many old ReplicaSets are kept to roll back to, 10 by default.
        DeploymentStrategy How old pods are replaced by new ones.
         type RollingUpdate, or Recreate, which deletes all old pods before it creates new ones.
         rollingUpdate Limits on how many pods a rolling update replaces at a time.
        RollingUpdateDeployment How many pods are replaced at a time.
         maxSurge The number or percentage of extra pods that are allowed during an update.
         maxUnavailable The number or percentage of pods that may be unavailable during an update.
        DeploymentStatus The current state of the Deployment and its rollout.
         replicas How many pods there are.
         updatedReplicas How many pods have the newest template.
         readyReplicas How many pods are ready.
         availableReplicas How many pods have been ready for at least minReadySeconds.
         unavailableReplicas How many of the desired pods are not available yet.
         terminatingReplicas How many pods are terminating.
        ReplicaSet Keeps a number of identical pods running. A Deployment creates one per revision.
        ReplicaSetSpec The desired number of pods, their selector and their template.
         selector The pods that it manages; it cannot be changed.
        ReplicaSetStatus How many pods there are.
         fullyLabeledReplicas How many pods have all the labels of the template.
         readyReplicas How many pods are ready.
         availableReplicas How many pods have been ready for at least minReadySeconds.
         terminatingReplicas How many pods are terminating.
        StatefulSet Runs numbered pods, each with a stable name and its own volumes.
        StatefulSetSpec The desired number of pods, their template and their volume claims.
         serviceName The headless service that gives the pods their DNS names.
         volumeClaimTemplates Each pod gets its own PersistentVolumeClaim from each template.
         podManagementPolicy OrderedReady starts and stops pods one at a time; Parallel does not.
         updateStrategy How pods are replaced: RollingUpdate or OnDelete.
         ordinals Sets the number of the first pod, 0 by default.
         persistentVolumeClaimRetentionPolicy Whether claims are kept after scale-down or deletion.
        StatefulSetStatus The current number of pods and their revisions.
         currentReplicas How many pods have currentRevision.
         updatedReplicas How many pods have updateRevision.
         readyReplicas How many pods are ready.
         availableReplicas How many pods have been ready for at least minReadySeconds.
         currentRevision The revision of the pods that have not been updated yet.
         updateRevision The revision that is being rolled out.
        RollingUpdateStatefulSetStrategy How pods are replaced.
         partition Only pods with this number or above are replaced.
         maxUnavailable The number or percentage of pods that may be unavailable during an update.
        DaemonSet Runs one pod on every node, or on every node that matches its scheduling rules.
        DaemonSetSpec The template for the pods, their selector and the update strategy.
         updateStrategy How pods are replaced: RollingUpdate or OnDelete.
        DaemonSetStatus The number of nodes that run the pod, and the state of those pods.
         desiredNumberScheduled How many nodes should run the pod.
         currentNumberScheduled How many nodes should run the pod and do run it.
         numberMisscheduled How many nodes run the pod but should not.
         numberReady How many nodes have a ready pod.
         numberAvailable How many nodes have a pod that has been ready for minReadySeconds.
         numberUnavailable How many nodes should run the pod but have no available one.
         updatedNumberScheduled How many nodes run a pod with the newest template.
        ControllerRevision A revision of a DaemonSet or StatefulSet, kept to roll back to.
         data The saved pod template of this revision.
         revision The number of the revision.
        """
    static let batch = """
        Job Runs pods until a given number of them have succeeded.
        JobSpec The template for the pods, how many to run, and when the Job is complete.
         template The template for the pods; its restartPolicy must be Never or OnFailure.
         completions How many pods must end well.
         parallelism How many pods run at the same time.
         backoffLimit How many retries are allowed before the Job fails, 6 by default.
         activeDeadlineSeconds Seconds after which the job fails.
         ttlSecondsAfterFinished How many seconds after it finishes the Job is deleted.
         completionMode NonIndexed, or Indexed: each pod has a number of its own.
         suspend If true, the Job deletes its running pods and creates no new ones.
         selector The job's pods; the server sets it.
         manualSelector Whether you set the selector yourself.
         podFailurePolicy Rules for handling failed pods, based on exit codes or pod conditions.
         successPolicy Rules that let an Indexed Job succeed before all of its indexes succeed.
         podReplacementPolicy Replace a pod as soon as it is terminating, or only once it failed.
         backoffLimitPerIndex How many retries are allowed for each index.
         maxFailedIndexes How many indexes may fail.
         managedBy The controller that manages this Job; by default the built-in Job controller.
        JobStatus The progress of the Job.
         active How many pods are pending or running.
         ready How many pods are ready.
         succeeded How many pods have succeeded.
         failed How many pods have failed.
         terminating How many pods are terminating.
         startTime When the job began.
         completionTime When the Job completed successfully.
         completedIndexes The indexes that have succeeded, such as 1,3-5.
         failedIndexes The indexes that have failed.
         uncountedTerminatedPods Pods that have ended but are not counted yet.
        JobTemplateSpec The metadata and spec for the Jobs that are created from this template.
        CronJob Creates Jobs on a repeating schedule.
        CronJobSpec The schedule and the template for the Jobs.
         schedule The schedule in cron format: minute hour day month weekday.
         timeZone The time zone of the schedule, such as Asia/Shanghai.
         concurrencyPolicy What to do while the last job still runs: Allow, Forbid or Replace.
         startingDeadlineSeconds How many seconds late a job may start.
         suspend If true, no new Jobs are created. Running Jobs continue.
         jobTemplate The template for the Jobs.
         successfulJobsHistoryLimit How many successful Jobs are kept, 3 by default.
         failedJobsHistoryLimit How many failed jobs are kept, 1 by default.
        CronJobStatus The running Jobs, and when a Job was last scheduled and last succeeded.
         active The jobs that are running.
         lastScheduleTime When a Job was last scheduled.
         lastSuccessfulTime When a Job last succeeded.
        """
    static let autoscalingV1 = """
        Scale How many replicas an object has, in the same form for every kind.
        ScaleSpec How many replicas are wanted.
         replicas How many replicas there should be.
        ScaleStatus How many replicas there are.
         selector The selector of the pods, as text.
        HorizontalPodAutoscaler Adjusts the number of pods of a workload to match the load.
        HorizontalPodAutoscalerSpec The workload to scale, its replica limits and the target load.
         minReplicas The minimum number of pods.
         maxReplicas The maximum number of pods.
         scaleTargetRef The workload to scale, such as a Deployment.
         targetCPUUtilizationPercentage The target average CPU usage, in percent of the request.
        """
    static let autoscalingV2 = """
        HorizontalPodAutoscaler Adjusts the number of pods of a workload to match the load.
        HorizontalPodAutoscalerSpec The workload to scale, its replica limits and the target load.
         minReplicas The minimum number of pods.
         maxReplicas The maximum number of pods.
         scaleTargetRef The workload to scale, such as a Deployment.
         metrics The metrics to scale on, each with its target value.
         behavior Limits on how fast the number of pods may go up or down.
        """
}
