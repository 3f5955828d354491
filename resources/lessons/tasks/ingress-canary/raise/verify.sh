. /opt/orrery/canary.sh
check 'An Ingress gives shop-v2 a weight of 50%' weighted 50
guard 'Both versions answer for shop.example' both_answer
guard 'shop is unchanged' main_is_unchanged
