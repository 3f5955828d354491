. /opt/orrery/admin.sh
annotated() {
  conforms ingress/admin "$setting"' must(setting("auth-type"); "has no annotation nginx.ingress.kubernetes.io/auth-type yet. Its annotations are: \(settings)"),
    must(setting("auth-type") == "basic"; "has auth-type \(setting("auth-type")). Set it to basic"),
    must(setting("auth-secret") | IN("admins", "default/admins"); "has auth-secret \(setting("auth-secret") | shown). Your Secret is admins")'
}
challenged() { gets 401 'A request for /admin' get /admin && gets 401 'A wrong password for /admin/users' get /admin/users -u ada:guess; }
challenges() { challenged || { annotated && challenged; }; }
admits() {
  challenged || found 'Nothing asks for her password yet' || return
  prints 'admin page' get /admin -u ada:practice && prints 'admin page' get /admin/users -u ada:practice ||
    found 'ada does not get the page with the password practice. The Secret admins needs her line under the key auth'
}
check '/admin answers 401 without the password' challenges
check 'ada reaches the admin page' admits
guard 'No other user has a password' only_accounts ada default
guard 'The rest of the shop is public' public
