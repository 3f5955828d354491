. /opt/orrery/lesson.sh
check 'The grant exists' conforms referencegrants 'must(.items != []; "has no ReferenceGrant yet. Apply grant.yaml")' -A
