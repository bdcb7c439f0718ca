operations:
  listDeadLetters:
    any: {operator: finds events that could not be applied}
  replayDeadLetters:
    any: {operator: replays events after fixing the cause of the failure}
  getDeadLetter:
    any: {operator: diagnoses why an event could not be applied}
  replayDeadLetter:
    any: {operator: replays events after fixing the cause of the failure}
  discardDeadLetter:
    any: {operator: discards events that cannot be fixed}
  listInterruptedJobs:
    any: {operator: finds the job that ends a process}
  retryInterruptedJob:
    any: {operator: restarts a job after fixing the cause}
  getPrivacySettings:
    any: {operator: writes the privacy notice}
  listBuiltInTexts:
    any: {operator: translates the texts}
  listAttentionCounts:
    any: {service: writes the operators' digest}
  getImportJob:
    own: {self: the caller started the import}
