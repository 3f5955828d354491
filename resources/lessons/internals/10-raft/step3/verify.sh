. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
elected() { runs controlplane-3 && has_quorum; }
check 'controlplane-3 has restored the quorum' elected
