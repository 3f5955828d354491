. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
all_run() { runs controlplane && runs controlplane-2 && runs controlplane-3 && has_quorum; }
moved() { leads controlplane-2 || leads controlplane-3 || found 'Neither controlplane-2 nor controlplane-3 leads'; }
check 'All three members run' all_run
check 'Another member leads' moved
