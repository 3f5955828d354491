. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The dry run was sent' saved dry-run.txt 'exceeded quota'
guard 'Pod first exists' field pod/first .metadata.name
