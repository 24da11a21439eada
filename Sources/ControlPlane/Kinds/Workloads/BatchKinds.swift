import API

/// Strategies for Jobs and CronJobs.
enum BatchKinds {
    static let rules: [String: any Strategy] = [
        "jobs.batch": JobStrategy(), "cronjobs.batch": cronJob,
    ]

    /// A CronJob's template gets the pod defaults, but not the Job defaults.
    private static let cronJob = KindRules(
        initialStatus: [:], generationMembers: ["spec"],
        defaults: { object in
            object.edit("spec") { spec in
                cronSpec.fill(&spec)
                spec.edit("jobTemplate") { template in
                    jobTemplate.fill(&template)
                    template.edit("spec") { job in
                        jobSpec.fill(&job)
                        job.edit("template", PodDefaults.fillTemplate)
                    }
                }
            }
        },
        validation: { JobValidation.cronJob($0) },
        creationValidation: { JobValidation.cronJobName(Field($0)["metadata"]["name"]) },
        warningTexts: { object, old in
            (old == nil ? PodWarnings.name(object, "Pod names and hostnames") : [])
                + PodWarnings.problems(
                    object["spec"]["jobTemplate"]["spec"]["template"],
                    "spec.jobTemplate.spec.template")
        })

    private static let cronSpec = DefaultFields("batch/v1.CronJobSpec")
    private static let jobTemplate = DefaultFields("batch/v1.JobTemplateSpec")
    private static let jobSpec = DefaultFields("batch/v1.JobSpec", only: ["template": [:]])
}
