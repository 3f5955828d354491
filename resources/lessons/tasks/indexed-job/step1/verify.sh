. /opt/orrery/lesson.sh
check 'convert runs 2 indexes at a time' conforms job/convert '.spec | want(.completionMode; "Indexed"), want(.parallelism; 2)'
check 'Index 1 failed without a retry' conforms job/convert 'want(.spec.backoffLimitPerIndex; 0), want(.status.failedIndexes; "1")'
check 'The other indexes completed' conforms job/convert 'want(.status.completedIndexes; "0,2-4")'
