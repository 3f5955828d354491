set -e
. /opt/orrery/lesson.sh
sed -i "/NUM_DEVICES/s/'8'/'2'/" dra-gpu.yaml
kubectl apply -f dra-gpu.yaml
eventually prints node01 kubectl get resourceslices
cat > one-gpu.yaml <<'EOF'
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  name: one-gpu
spec:
  spec:
    devices:
      requests:
      - name: gpu
        exactly:
          deviceClassName: gpu.example.com
EOF
kubectl create deployment train --image=nginx --replicas=2
kubectl rollout status deployment/train
# A rolling update could not replace pods that hold every GPU.
kubectl patch deployment train --type=merge -p '{"spec": {"strategy": {"type": "Recreate", "rollingUpdate": null}}}'
