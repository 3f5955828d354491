. /opt/orrery/lesson.sh
check 'The previous image is back' equals nginx:1.27 deployment/web '.spec.template.spec.containers[0].image'
check 'So is the rest of the previous template' \
  saying 'The pod template still differs from the one before the release, which changed more than the image' \
  unchanged deployment/web .spec.template
check 'All 3 replicas are updated and ready' rolled_out deployment/web 3
guard 'The Deployment was not deleted (restart the lesson if it was)' unchanged deployment/web .metadata.uid
