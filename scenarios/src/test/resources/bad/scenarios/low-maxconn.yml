proxy: { configuration-file: low-maxconn.cfg }
