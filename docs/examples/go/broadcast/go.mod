module broadcast

go 1.24
