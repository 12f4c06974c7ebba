module dev.ordeal/reaper

go 1.27.0
