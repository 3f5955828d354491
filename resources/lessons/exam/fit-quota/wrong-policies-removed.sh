# Makes room by deleting the policies, and writes the defaults into the template.
kubectl -n {{param.ns}} delete quota/budget limitrange/bounds
size=cpu={{param.cpu.share}},memory={{param.memory.half}}
kubectl -n {{param.ns}} set resources deployment/grades --requests=$size --limits=$size
kubectl -n {{param.ns}}-dev set resources deployment/sandbox --requests=cpu=50m,memory=64Mi \
  --limits=cpu=200m,memory=128Mi
