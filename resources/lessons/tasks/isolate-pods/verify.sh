. /opt/orrery/policy.sh
check 'The rule admits only front ends of shop' admits_only_frontends
check 'frontend in shop reaches api' frontend_gets_in
guard 'The other clients time out' others_are_blocked
guard_the_rest
