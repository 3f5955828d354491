set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 4
new_pods app=web blue
kubectl delete service legacy --ignore-not-found
kubectl delete endpointslice legacy-1 --ignore-not-found
kubectl delete endpointslices -l kubernetes.io/service-name=legacy
kubectl create -f - <<END
apiVersion: v1
kind: Service
metadata: {name: legacy}
spec: {clusterIP: 10.96.0.90, ports: [{name: http, port: 80}]}
END
cat > slice.yaml <<END
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: legacy-1
addressType: IPv4
ports:
  - name: http
    port: 80
endpoints:
  - addresses: [ADDRESS]
END
