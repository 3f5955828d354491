# The quota counts only pods that have a deadline.
kubectl -n sandbox create quota budget --hard=requests.memory=512Mi --scopes=Terminating
