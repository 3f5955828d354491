. /opt/orrery/lesson.sh
check 'Each run has 20 seconds and 1 retry' conforms cronjob/fetch \
  '.spec.jobTemplate.spec | want(.activeDeadlineSeconds; 20), want(.backoffLimit; 1)'
check 'It is deleted an hour after it ends' conforms cronjob/fetch '.spec.jobTemplate.spec | want(.ttlSecondsAfterFinished; 3600)'
check 'trial reached its deadline' conforms job/trial \
  'must(any(.status.conditions[]?; .reason == "DeadlineExceeded"); "has no condition with the reason DeadlineExceeded")'
