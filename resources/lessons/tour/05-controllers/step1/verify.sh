. /opt/orrery/lesson.sh
check 'The Deployment has 3 ready replicas' rolled_out deployment/nginx-deployment 3
check 'You named the controller' answered '(the )?replica[ -]?set([ -]?controller)?' \
  'Find the step that created pods'
