path: "C:\Data"
