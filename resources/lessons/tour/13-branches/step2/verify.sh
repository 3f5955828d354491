. /opt/orrery/branches.sh
all_deleted() { (($(deleted_pods) >= 3)) || found "$(deleted_pods) of the 3 pods have been deleted."; }
recovered() { saying 'Some of the first pods are still running.' all_deleted && rolled_out deployment/web 3; }
check "All of web's pods were deleted" all_deleted
check 'Three new pods are ready' recovered
