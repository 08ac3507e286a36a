"""Who stands for what: joins drafts with their nominations, and with the other votes of their meeting."""
