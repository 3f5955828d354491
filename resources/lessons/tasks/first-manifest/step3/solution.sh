# Add the last three lines in the Editor. This command writes the same file: it saves the lines up to END.
cat > cache.yaml <<END
apiVersion: v1
kind: Pod
metadata:
  name: cache
spec:
  containers:
    - name: redis
      image: redis:7
      env:
        - name: MODE
          value: practice
END
kubectl apply -f cache.yaml
