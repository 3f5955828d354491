# Every ten minutes, copies the orders to a claim in another zone than the database's. It keeps six copies.
apiVersion: batch/v1
kind: CronJob
metadata: { name: backup, namespace: shop }
spec:
  schedule: '*/10 * * * *'
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  jobTemplate:
    spec:
      ttlSecondsAfterFinished: 900
      template:
        metadata:
          labels: { app: backup }
        spec:
          serviceAccountName: shop
          restartPolicy: OnFailure
          nodeSelector: { topology.kubernetes.io/zone: orbit-1b }
          securityContext: { runAsNonRoot: true, runAsUser: 999, fsGroup: 999, seccompProfile: { type: RuntimeDefault } }
          containers:
            - name: backup
              image: valkey/valkey:8
              workingDir: /backups
              command: [sh, -ec]
              args:
                - |
                  file=orders-$(date +%Y%m%d-%H%M%S).jsonl
                  valkey-cli -e -h "$DATABASE_HOST" LRANGE orders 0 -1 > unfinished
                  mv unfinished "$file"
                  ls -r orders-* | tail -n +7 | xargs -r rm
                  echo "Orders copied to $file: $(grep -c number "$file")"
              env:
                - { name: DATABASE_HOST, value: database }
                - { name: REDISCLI_AUTH, valueFrom: { secretKeyRef: { name: database, key: password } } }
              resources:
                requests: { cpu: 10m, memory: 32Mi }
                limits: { memory: 64Mi }
              volumeMounts: [{ name: backups, mountPath: /backups }]
              securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumes: [{ name: backups, persistentVolumeClaim: { claimName: backups } }]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: backups, namespace: shop }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
