. /opt/orrery/canary.sh
check 'An Ingress gives shop-v2 a weight of 20%' weighted 20
check 'Both versions answer for shop.example' both_answer
guard 'shop is unchanged' main_is_unchanged
