# Deployment web has one ready replica, and its controller has nothing left to do.
reset_web() {
  kubectl scale deployment web --replicas=1
  eventually rolled_out deployment/web 1
  sleep 2
}

replica_set_wants() {
  saying 'The ReplicaSet has replicas: \(.items[0].spec.replicas)' \
    satisfies replicasets ".items[0].spec.replicas == $1" -l app=web
}

# The list of steps outlasts an experiment.
forget_steps() { orrery-debug steps deployment-controller | wc -l > /opt/orrery/steps; }
new_steps() { orrery-debug steps deployment-controller | tail -n "+$(($(cat /opt/orrery/steps) + 1))"; }
