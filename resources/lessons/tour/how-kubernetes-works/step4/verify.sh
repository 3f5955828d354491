. /opt/orrery/lesson.sh
check 'The pods were deleted' saying 'No pod of web has been deleted' happened '^api .* delete pods default/web-'
check 'web has all its pods again' saying 'Deployment web is missing pods' satisfies deployment/web '.status.readyReplicas == .spec.replicas'
