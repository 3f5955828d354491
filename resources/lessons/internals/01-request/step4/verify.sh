. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'Pod second is Ready' ready pod/second
guard 'Pod first is the same' unchanged pod/first .metadata.uid
guard 'The quota is unchanged' equals 300m quota/budget '.spec.hard.requests\.cpu'
guard 'The LimitRange is unchanged' equals 200m limitrange/defaults '.spec.limits[0].defaultRequest.cpu'
