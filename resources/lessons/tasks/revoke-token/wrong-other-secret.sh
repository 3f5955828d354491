kubectl -n ci delete secret nightly
