. /opt/orrery/lesson.sh
check 'The Deployment screen has tried again' conforms deployment/screen \
  'must(.metadata.annotations."deployment.kubernetes.io/revision" | tonumber > 1; "has not been restarted yet. Run the `rollout restart` command, with `-n checks`")' -n checks
