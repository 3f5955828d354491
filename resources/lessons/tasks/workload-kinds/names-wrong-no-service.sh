# serviceName only names the Service, and does not create it.
kubectl patch statefulset store -p 'spec: {serviceName: store}'
