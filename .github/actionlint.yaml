# GitHub has these properties, but actionlint 1.7 does not know them yet.
paths:
  "**/campaign.yml":
    ignore:
      - property "workflow_(repository|sha|ref)" is not defined
